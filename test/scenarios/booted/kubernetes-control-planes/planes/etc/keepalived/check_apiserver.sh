#!/bin/sh
# Passes if the HAProxy of this host reaches any healthy API server.
url=https://localhost:8443/healthz

if ! curl --silent --fail --insecure --max-time 2 --output /dev/null $url; then
    echo "no healthy answer from $url" >&2
    exit 1
fi
