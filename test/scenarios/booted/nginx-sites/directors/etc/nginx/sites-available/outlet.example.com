server {
    listen 80;
    server_name outlet.example.com;
    include snippets/redirect.conf;
}

server {
    listen 443 ssl http2;
    server_name outlet.example.com;

    ssl_certificate     /etc/nginx/certs/outlet.crt;
    ssl_certificate_key /etc/nginx/certs/outlet.key;
    include snippets/tls.conf;

    location / {
        proxy_pass http://shop;
        include snippets/proxy.conf;
    }
}
