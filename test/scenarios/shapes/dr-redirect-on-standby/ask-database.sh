#!/bin/bash
# ask-database.sh ADDRESS: an open port is not enough, the server must answer. curl stands in for the client of MySQL.
curl --silent --fail "http://$1:3306/health"
