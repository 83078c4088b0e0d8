/*
 * The client of the keyed load: idempotent producers and the members of one group, all with librdkafka.
 *
 * Usage: keyed BOOTSTRAP TOPIC PRODUCERS CONSUMERS
 *
 * Each line "RATE SECONDS" on standard input runs one sample, and is answered by "RECORDS P50_MS P99_MS".
 * Latency counts from when a record was due. A record that fails or stays away ends the program.
 */
#include <librdkafka/rdkafka.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { MAX_PRODUCERS = 256, VALUE_BYTES = 500, MAX_RECORDS = 1 << 23, DRAIN_SECONDS = 120 };

static const int64_t SECOND = 1000000000;

static int64_t latencies[MAX_RECORDS];
static atomic_long places, received;
static int producer_count;

static void fail(const char *what, const char *why) {
    fprintf(stderr, "%s: %s\n", what, why);
    exit(1);
}

static int64_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * SECOND + time.tv_nsec;
}

static void sleep_until(int64_t due) {
    struct timespec time = {due / SECOND, due % SECOND};
    if (due > now()) {
        clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &time, NULL);
    }
}

static void on_delivery(rd_kafka_t *producer, const rd_kafka_message_t *record, void *unused) {
    fail("a record was not written", rd_kafka_err2str(record->err));
}

/* The settings are names and values in turn, and end with NULL. */
static rd_kafka_t *client(rd_kafka_type_t type, const char *bootstrap, const char *const *settings) {
    char error[512];
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    rd_kafka_conf_set(conf, "bootstrap.servers", bootstrap, NULL, 0);
    rd_kafka_conf_set(conf, "socket.nagle.disable", "true", NULL, 0);
    for (; *settings != NULL; settings += 2) {
        if (rd_kafka_conf_set(conf, settings[0], settings[1], error, sizeof error) != RD_KAFKA_CONF_OK) {
            fail(settings[0], error);
        }
    }
    if (type == RD_KAFKA_PRODUCER) {
        rd_kafka_conf_set_dr_msg_cb(conf, on_delivery);
    }
    rd_kafka_t *created = rd_kafka_new(type, conf, error, sizeof error);
    if (created == NULL) {
        fail("cannot create a client", error);
    }
    return created;
}

static void *consume(void *consumer) {
    for (;;) {
        rd_kafka_message_t *record = rd_kafka_consumer_poll(consumer, 1000);
        if (record == NULL) {
            continue;
        }
        if (record->err) {
            fprintf(stderr, "the consumer reports: %s\n", rd_kafka_message_errstr(record));
        } else {
            int64_t due;
            memcpy(&due, record->payload, sizeof due);
            latencies[places++ % MAX_RECORDS] = now() - due;
            received++;
        }
        rd_kafka_message_destroy(record);
    }
    return NULL;
}

/* A single member subscribes. Several take fixed shares, because a rebalance while they join would repeat records. */
static void read_share(const char *bootstrap, const char *topic, int member, int members) {
    const char *settings[] = {"group.id", topic, "auto.offset.reset", "earliest", NULL};
    rd_kafka_t *consumer = client(RD_KAFKA_CONSUMER, bootstrap, settings);
    rd_kafka_poll_set_consumer(consumer);
    rd_kafka_topic_partition_list_t *topics = rd_kafka_topic_partition_list_new(1);
    if (members == 1) {
        rd_kafka_topic_partition_list_add(topics, topic, RD_KAFKA_PARTITION_UA);
        rd_kafka_subscribe(consumer, topics);
    } else {
        const struct rd_kafka_metadata *known;
        if (rd_kafka_metadata(consumer, 0, rd_kafka_topic_new(consumer, topic, NULL), &known, 60000)) {
            fail("the topic is unknown", topic);
        }
        for (int partition = member; partition < known->topics[0].partition_cnt; partition += members) {
            rd_kafka_topic_partition_list_add(topics, topic, partition)->offset = 0;
        }
        rd_kafka_assign(consumer, topics);
    }
    pthread_t thread;
    pthread_create(&thread, NULL, consume, consumer);
}

static void produce(rd_kafka_t *producer, const char *topic, int64_t due) {
    static char value[VALUE_BYTES];
    long key = random();
    memcpy(value, &due, sizeof due);
    rd_kafka_resp_err_t error = rd_kafka_producev(
        producer, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_KEY(&key, sizeof key),
        RD_KAFKA_V_VALUE(value, sizeof value), RD_KAFKA_V_END);
    if (error) {
        fail("a record was not accepted", rd_kafka_err2str(error));
    }
}

static void await_all(rd_kafka_t **producers, long records) {
    int64_t deadline = now() + DRAIN_SECONDS * SECOND;
    while (received < records) {
        if (now() > deadline) {
            fail("records are missing", "the consumer has waited for two minutes");
        }
        for (int i = 0; i < producer_count; i++) {
            rd_kafka_poll(producers[i], 0);
        }
        sleep_until(now() + SECOND / 200);
    }
    if (received > records) {
        fail("records are doubled", "the consumer got more than was sent");
    }
}

static int ascending(const void *left, const void *right) {
    int64_t a = *(const int64_t *) left, b = *(const int64_t *) right;
    return (a > b) - (a < b);
}

static void sample(rd_kafka_t **producers, const char *topic, double rate, double seconds) {
    long records = (long) (rate * seconds);
    if (records < 1 || records > MAX_RECORDS) {
        fail("a sample has too few or too many records", "change its rate or its length");
    }
    places = received = 0;
    int64_t start = now();
    for (long i = 0; i < records; i++) {
        int64_t due = start + (int64_t) (i / rate * SECOND);
        sleep_until(due);
        produce(producers[i % producer_count], topic, due);
    }
    await_all(producers, records);
    qsort(latencies, records, sizeof *latencies, ascending);
    printf("%ld %.3f %.3f\n", records, latencies[records / 2] / 1e6, latencies[records * 99 / 100] / 1e6);
    fflush(stdout);
}

int main(int count, char **arguments) {
    if (count != 5 || (producer_count = atoi(arguments[3])) < 1 || producer_count > MAX_PRODUCERS) {
        fail("usage", "keyed BOOTSTRAP TOPIC PRODUCERS CONSUMERS");
    }
    const char *settings[] = {
        "enable.idempotence", "true", "linger.ms", "1", "delivery.report.only.error", "true",
        "queue.buffering.max.messages", "2000000", NULL};
    rd_kafka_t *producers[MAX_PRODUCERS];
    for (int i = 0; i < producer_count; i++) {
        producers[i] = client(RD_KAFKA_PRODUCER, arguments[1], settings);
    }
    for (int member = 0, members = atoi(arguments[4]); member < members; member++) {
        read_share(arguments[1], arguments[2], member, members);
    }
    double rate, seconds;
    while (scanf("%lf %lf", &rate, &seconds) == 2) {
        sample(producers, arguments[2], rate, seconds);
    }
    return 0;
}
