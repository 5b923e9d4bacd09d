#!/bin/sh
# check_pxc_real.sh --hostip=ADDRESS --port=PORT
# With misc_dynamic, the exit code 0 keeps the weight, 1 is a failure, and a higher one sets the weight.
curl --silent --fail --max-time 10 "http://${1#*=}:${2#*=}/health" >/dev/null || exit 1
