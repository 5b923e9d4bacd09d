server {
    listen 80;
    server_name wiki.example.com;
    include snippets/redirect.conf;
}

server {
    listen 443 ssl http2;
    server_name wiki.example.com;

    ssl_certificate     /etc/nginx/certs/wiki.crt;
    ssl_certificate_key /etc/nginx/certs/wiki.key;
    include snippets/tls.conf;

    location / {
        proxy_pass http://wiki;
        include snippets/proxy.conf;
    }
}
