package org.apache.kafka.streams.state;

import java.io.Closeable;
import java.util.Iterator;
import org.apache.kafka.streams.processor.api.ReadOnlyRecord;

/** The records that a query has found. Close it after use. */
public interface ReadOnlyRecordIterator<K, V> extends Iterator<ReadOnlyRecord<K, V>>, Closeable {
    @Override
    void close();
}
