#!/bin/sh
# Writes the test keys of this folder with OpenSSL 3. They protect nothing. Every password but one is "secret".
set -eu
out=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cd "$work"
printf '[ca]\ndefault_ca=d\n[d]\ndatabase=db\nnew_certs_dir=.\nrand_serial=yes\nunique_subject=no\ndefault_md=sha256\ncopy_extensions=copy\npolicy=p\n[p]\nCN=supplied\n' > ca.cnf
touch db

# certificate FILE KEY COMMON_NAME HOST LAST_YEAR
certificate() {
  openssl req -new -key "$out/$2" -subj "/CN=$3" -addext "subjectAltName=DNS:$4" -out request
  openssl ca -batch -notext -config ca.cnf -selfsign -keyfile "$out/$2" -in request \
    -startdate 20200101000000Z -enddate "${5}0101000000Z" -out "$out/$1"
}

openssl genpkey -algorithm RSA -out "$out/rsa.key"
openssl ecparam -name prime256v1 -genkey -out "$out/ec.key"
certificate rsa.crt rsa.key broker localhost 2120
certificate ec.crt ec.key broker localhost 2120
certificate expired.crt ec.key broker localhost 2021
certificate other-subject.crt ec.key other localhost 2120
certificate other-host.crt ec.key broker other.invalid 2120
cd "$out"
openssl rsa -in rsa.key -traditional -out rsa-pkcs1.key
openssl rsa -in rsa.key -traditional -aes256 -passout pass:secret -out rsa-pkcs1-aes.key
openssl ec -in ec.key -des3 -passout pass:secret -out ec-sec1-des3.key
openssl ec -in ec.key -aes128 -passout pass:süß€ -out ec-utf8.key
openssl pkcs8 -topk8 -in ec.key -v2 aes256 -passout pass:secret -out ec-aes.key
openssl pkcs8 -topk8 -in ec.key -v2 des3 -v2prf hmacWithSHA1 -passout pass:secret -out ec-des3.key
openssl pkcs8 -topk8 -in ec.key -v1 PBE-SHA1-3DES -passout pass:secret -out ec-pbes1.key
openssl ecparam -name secp256k1 -genkey -noout -out secp256k1.key
openssl ec -in ec.key -param_enc explicit -out ec-explicit.key
openssl crl2pkcs7 -nocrl -certfile ec.crt -certfile rsa.crt -out bundle.p7b
openssl x509 -in ec.crt -addtrust serverAuth -trustout -out trusted.crt
openssl req -new -key ec.key -subj /CN=leaf | openssl x509 -req -set_serial 1 -CA rsa.crt -CAkey rsa.key -days 30000 -out issued.crt
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /dev/null -subj /CN=broker -days 30000 -out namesake.crt
openssl pkcs12 -export -in ec.crt -inkey ec.key -passout pass: | openssl base64 -out no-password.p12.base64
