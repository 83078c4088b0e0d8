# Three nodes on one machine, without logins: docker compose -f packaging/compose.yaml up --build --wait
# This machine reaches Kafka at 127.0.0.1:9092 and HTTP at 127.0.0.1:8080. Other containers use ottla-1:19092 and ottla-1:8080.
name: ottla

x-node: &node
  image: ottla
  # The first service builds the image.
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 120s
  mem_limit: 1g
  read_only: true
  tmpfs: ['/tmp:exec']
  cap_drop: [ALL]
  healthcheck:
    test: [CMD, curl, -fsS, --noproxy, '*', 'http://127.0.0.1:8080/health/ready']
    interval: 5s
    start_period: 60s
  # Each service's command adds what differs between the nodes.
  entrypoint:
    - ottla
    - start
    - --data=/var/lib/ottla
    - --http=0.0.0.0:8080
    - --akka=0.0.0.0:2551
    - --join=ottla-1:2551,ottla-2:2551,ottla-3:2551
    - --set=listeners=CONTAINERS://0.0.0.0:19092,HOST://0.0.0.0:9092
    - --set=listener.security.protocol.map=CONTAINERS:PLAINTEXT,HOST:PLAINTEXT
    - --set=default.replication.factor=3
    - --set=min.insync.replicas=2
    # No port needs a login, so each service publishes its ports on 127.0.0.1 only.
    - --insecure

services:
  ottla-1:
    <<: *node
    build: {context: .., dockerfile: packaging/Dockerfile}
    command:
      - --node-id=1
      - --advertise=ottla-1
      - --set=advertised.listeners=CONTAINERS://ottla-1:19092,HOST://127.0.0.1:9092
    ports: ['127.0.0.1:9092:9092', '127.0.0.1:8080:8080']
    volumes: ['data-1:/var/lib/ottla']
  ottla-2:
    <<: *node
    command:
      - --node-id=2
      - --advertise=ottla-2
      - --set=advertised.listeners=CONTAINERS://ottla-2:19092,HOST://127.0.0.1:9093
    ports: ['127.0.0.1:9093:9092', '127.0.0.1:8180:8080']
    volumes: ['data-2:/var/lib/ottla']
  ottla-3:
    <<: *node
    command:
      - --node-id=3
      - --advertise=ottla-3
      - --set=advertised.listeners=CONTAINERS://ottla-3:19092,HOST://127.0.0.1:9094
    ports: ['127.0.0.1:9094:9092', '127.0.0.1:8280:8080']
    volumes: ['data-3:/var/lib/ottla']

volumes:
  data-1:
  data-2:
  data-3:
