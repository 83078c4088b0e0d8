package org.apache.kafka.streams.query;

import org.apache.kafka.common.IsolationLevel;

/** How a store runs a query. */
public class QueryConfig {
    private final boolean collectExecutionInfo;
    private final IsolationLevel isolationLevel;

    public QueryConfig(boolean collectExecutionInfo) {
        this(collectExecutionInfo, IsolationLevel.READ_UNCOMMITTED);
    }

    public QueryConfig(boolean collectExecutionInfo, IsolationLevel isolationLevel) {
        this.collectExecutionInfo = collectExecutionInfo;
        this.isolationLevel = isolationLevel;
    }

    public IsolationLevel getIsolationLevel() {
        return isolationLevel;
    }

    public boolean isCollectExecutionInfo() {
        return collectExecutionInfo;
    }
}
