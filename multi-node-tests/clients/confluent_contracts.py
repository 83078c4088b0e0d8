"""Writes good and bad records to a topic with a contract, and registers a new schema every five rounds.

Arguments: the brokers, the registry's URL, the topic, and a file whose existence ends the run. Prints each record's outcome.
"""
import json
import os
import sys

from confluent_kafka import Producer
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.serialization import MessageField, SerializationContext

brokers, url, topic, stop = sys.argv[1:]
registry = SchemaRegistryClient({"url": url})
producer = Producer({"bootstrap.servers": brokers, "enable.idempotence": True, "linger.ms": 0})


def send(kind, value):
    producer.produce(topic, value, on_delivery=lambda error, _: print(kind, error.code() if error else 0, flush=True))
    producer.flush()


number = 0
while not os.path.exists(stop):
    if number % 5 == 0:
        schema = {"title": "Order", "description": str(number), "type": "object", "properties": {"id": {"type": "integer"}}}
        serializer = JSONSerializer(json.dumps(schema), registry)
    value = serializer({"id": number}, SerializationContext(topic, MessageField.VALUE))
    send("good", value)
    if number % 5 == 0:
        send("bad", value[:5] + b'{"id": "text"}')
    number += 1
