// Writes good and bad records to a topic with a contract, and registers a new schema every five rounds.
// Arguments: the brokers, the registry's URL, the topic, and a file whose existence ends the run. Prints each record's outcome.
'use strict';

const { existsSync } = require('node:fs');
const { Kafka, logLevel } = require('kafkajs');
const { SchemaRegistry, SchemaType } = require('@kafkajs/confluent-schema-registry');

const [brokers, host, topic, stop] = process.argv.slice(2);
const registry = new SchemaRegistry({ host });
const kafka = new Kafka({ brokers: brokers.split(','), logLevel: logLevel.NOTHING, retry: { retries: 10 } });
const producer = kafka.producer();

async function send(kind, value) {
  const outcome = await producer.send({ topic, messages: [{ value }] }).then(
    () => 0,
    (error) => error.code ?? error.cause?.code ?? error.message,
  );
  console.log(kind, String(outcome));
}

async function main() {
  await producer.connect();
  let id;
  for (let number = 0; !existsSync(stop); number++) {
    if (number % 5 === 0) {
      const fields = [{ name: 'id', type: 'int', default: number }];
      const schema = JSON.stringify({ type: 'record', name: 'Order', namespace: 'shop', fields });
      ({ id } = await registry.register({ type: SchemaType.AVRO, schema }, { subject: `${topic}-value` }));
    }
    const value = await registry.encode(id, { id: number });
    await send('good', value);
    if (number % 5 === 0) await send('bad', Buffer.concat([value, Buffer.from('more')]));
  }
  await producer.disconnect();
}

main();
