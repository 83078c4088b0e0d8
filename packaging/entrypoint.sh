#!/usr/bin/env bash
# The image's entry point. Arguments that begin with --secure or --insecure start a node on the container's addresses.
# Without arguments that node refuses to start, and names both options. Other arguments are a command of ottla.
case ${1:-} in
  '' | --insecure | --secure | --secure=*)
    # --http and --advertise go before these two settings, so the user can add them.
    set -- start --kafka 0.0.0.0:9092 --set ottla.http.listener=0.0.0.0:8080 --set ottla.advertised.host=localhost "$@"
    ;;
esac
exec ottla "$@"
