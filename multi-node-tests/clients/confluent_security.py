"""Sends one record as alice with OAUTHBEARER, which kcat cannot do with a signed token from a file.

Arguments: the SASL_SSL address and the folder with the credentials.
"""
import sys
import time
from pathlib import Path

from confluent_kafka import Producer

address, folder = sys.argv[1], Path(sys.argv[2])
producer = Producer({
    "bootstrap.servers": address,
    "security.protocol": "SASL_SSL",
    "ssl.ca.location": str(folder / "ca.pem"),
    "sasl.mechanism": "OAUTHBEARER",
    "oauth_cb": lambda config: ((folder / "alice.jwt").read_text(), time.time() + 600),
})
producer.poll(0)  # Runs oauth_cb.
producer.produce("alice-confluent", b"x", on_delivery=lambda error, record: print(error or "delivered"))
sys.exit(producer.flush(50))
