server {
    listen 80;
    server_name shop.example.com www.shop.example.com;
    include snippets/redirect.conf;
}

server {
    listen 443 ssl http2;
    server_name shop.example.com www.shop.example.com;

    ssl_certificate     /etc/nginx/certs/shop.crt;
    ssl_certificate_key /etc/nginx/certs/shop.key;
    include snippets/tls.conf;

    access_log /var/log/nginx/shop.access.log;
    error_log  /var/log/nginx/shop.error.log;

    location / {
        proxy_pass http://shop;
        include snippets/proxy.conf;
    }

    location /api/ {
        proxy_pass http://api;
        include snippets/proxy.conf;
    }
}
