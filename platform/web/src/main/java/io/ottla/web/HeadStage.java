package io.ottla.web;

import akka.http.impl.engine.server.HttpAttributes;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.StreamTcpException;
import akka.stream.TLSProtocol.SessionBytes;
import akka.stream.TLSProtocol.SslTlsInbound;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Stands between TLS and the parser of each connection. It holds a request head back until it is complete, within the
 * {@link HeadBudget}, and passes bodies and WebSocket frames on. The parser keeps a chunk until it is complete,
 * so each piece of one that arrives is passed on as a chunk of its own. After a refusal it discards the connection's input.
 */
final class HeadStage extends GraphStage<FlowShape<SslTlsInbound, SslTlsInbound>> {
    private static final byte[] NOTHING = {};
    private static final ByteString LINE_END = ByteString.fromString("\r\n");

    private final Inlet<SslTlsInbound> in = Inlet.create("Head.in");
    private final Outlet<SslTlsInbound> out = Outlet.create("Head.out");
    private final FlowShape<SslTlsInbound, SslTlsInbound> shape = FlowShape.of(in, out);
    private final HeadBudget budget;
    private final ConnectionWatch watch;

    HeadStage(HeadBudget budget, ConnectionWatch watch) {
        this.watch = watch;
        this.budget = budget;
    }

    @Override
    public FlowShape<SslTlsInbound, SslTlsInbound> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic(attributes);
    }

    private static ByteString sizeLine(int bytes) {
        return ByteString.fromString(Integer.toHexString(bytes)).concat(LINE_END);
    }

    private final class Logic extends GraphStageLogic {
        private final RequestFraming framing = new RequestFraming();
        private final Optional<InetSocketAddress> client;
        private final String address;
        private volatile Optional<Connection> connection = Optional.empty();
        private final AsyncCallback<HeadBudget.Holder> evictions = createAsyncCallback(this::evicted);
        private byte[] head = NOTHING;
        private int headBytes;
        private HeadBudget.@Nullable Holder holder;

        /** Stands for the largest head that the parser has got, because its buffers keep that size. */
        private final HeadBudget.Holder parsed = newHolder();

        private int parsedBytes = HeadBudget.FREE_BYTES;

        private @Nullable SSLSession session;
        /** What the parser gets next. */
        private ByteString passed = ByteString.emptyByteString();

        /** The length of the last input, which the parser may still hold. */
        private int lastBytes;

        private boolean discarding;
        /** Whether the parser's input ends behind {@link #passed}. */
        private boolean ending;

        Logic(Attributes attributes) {
            super(shape);
            client = attributes
                    .getAttribute(HttpAttributes.RemoteAddress.class)
                    .map(HttpAttributes.RemoteAddress::address);
            address = client.map(InetSocketAddress::getHostString).orElse("an unknown address");
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPush() {
                    // The other kind of element reports a truncated TLS stream, whose end follows.
                    if (grab(in) instanceof SessionBytes bytes) {
                        lastBytes = bytes.bytes().size();
                        session = bytes.session();
                        if (!discarding) {
                            read(bytes.bytes().compact());
                        }
                    }
                    proceed();
                }

                @Override
                public void onPull() {
                    proceed();
                }

                @Override
                public void onUpstreamFinish() {
                    dropHead();
                    ending = true;
                    proceed();
                }
            });
        }

        private void proceed() {
            if (passed.nonEmpty() && isAvailable(out)) {
                push(out, new SessionBytes(Objects.requireNonNull(session), passed));
                passed = ByteString.emptyByteString();
            }
            if (ending && passed.isEmpty() && !isClosed(out)) {
                complete(out);
            }
            if ((discarding || isAvailable(out)) && !isClosed(in) && !hasBeenPulled(in)) {
                if (lastBytes > 0 && connection.isPresent()) {
                    connection.get().footprint().consumed(lastBytes);
                    lastBytes = 0;
                }
                pull(in);
            }
        }

        private void read(ByteString data) {
            connection = connection.or(() -> client.flatMap(watch::find));
            if (connection.filter(Connection::isUpgraded).isPresent()) {
                dropHead();
                passed = passed.concat(data);
                return;
            }
            // The bytes from start to from go to the parser as one slice.
            int start = 0;
            int from = 0;
            int headStart = 0;
            int headEnd = 0;
            while (from < data.size()) {
                RequestFraming.Part part = framing.read(data, from);
                boolean passes = part == RequestFraming.Part.BODY || part == RequestFraming.Part.END_OF_HEAD;
                if (!passes) {
                    passed = passed.concat(data.slice(start, from));
                    start = framing.position();
                    divert(part, data, from);
                    if (discarding) {
                        return;
                    }
                } else if (part == RequestFraming.Part.END_OF_HEAD) {
                    headStart = passed.size() + from - start;
                    headEnd = headStart + headBytes + framing.position() - from;
                    passHead();
                    chargeParsed(headEnd - headStart);
                }
                from = framing.position();
            }
            // The parser keeps the array that the last head lies in, and is slow on many fragments.
            ByteString all = passed.concat(data.drop(start));
            passed = all.take(headStart)
                    .compact()
                    .concat(all.slice(headStart, headEnd).compact())
                    .concat(all.drop(headEnd).compact());
        }

        private void chargeParsed(int bytes) {
            connection.ifPresent(open -> open.footprint().parsed(bytes, framing.parserBytes()));
            if (bytes > parsedBytes) {
                parsedBytes = bytes;
                budget.hold(parsed, bytes);
            }
        }

        private void divert(RequestFraming.Part part, ByteString data, int from) {
            switch (part) {
                case UNFINISHED_HEAD -> hold(data.drop(from));
                case CHUNK_DATA ->
                    passed = passed.concat(sizeLine(framing.position() - from))
                            .concat(data.slice(from, framing.position()))
                            .concat(LINE_END);
                case LAST_CHUNK -> passed = passed.concat(sizeLine(0));
                case HEAD_TOO_LONG -> refuse(HeadRefusal.TOO_LONG);
                case TOO_MANY_ITEMS -> refuse(HeadRefusal.TOO_MANY_ITEMS);
                case UNCLEAR_LENGTH -> refuse(HeadRefusal.UNCLEAR_LENGTH);
                case TRAILER_TOO_LONG -> {
                    count("A chunk's size line or the trailers are longer than " + RequestFraming.MAX_TRAILER_BYTES
                            + " bytes");
                    endInput();
                }
                case MALFORMED -> {
                    // The parser names the fault in its response.
                    passHead();
                    passed = passed.concat(data.slice(from, framing.position()));
                    endInput();
                }
                case GAP, CHUNK_FRAME, BODY, END_OF_HEAD -> {}
            }
        }

        private void hold(ByteString part) {
            int needed = headBytes + part.size();
            if (needed > head.length) {
                int limit = needed <= HeadBudget.FREE_BYTES ? HeadBudget.FREE_BYTES : RequestFraming.MAX_HEAD_BYTES;
                int capacity = Math.min(limit, Math.max(needed, 2 * head.length));
                if (capacity > HeadBudget.FREE_BYTES) {
                    budget.hold(holder(), capacity);
                }
                head = Arrays.copyOf(head, capacity);
            }
            part.copyToArray(head, headBytes, part.size());
            headBytes = needed;
        }

        private HeadBudget.Holder holder() {
            if (holder == null) {
                holder = newHolder();
            }
            return holder;
        }

        /** Each head has a holder of its own, so a late eviction does not hit the next head. */
        private HeadBudget.Holder newHolder() {
            return new HeadBudget.Holder() {
                @Override
                public String address() {
                    return address;
                }

                @Override
                public boolean isWorking() {
                    return equals(parsed)
                            && connection
                                    .filter(open -> open.footprint().role() == Footprint.Role.WORKING)
                                    .isPresent();
                }

                @Override
                public void evict() {
                    evictions.invoke(this);
                }
            };
        }

        private void evicted(HeadBudget.Holder which) {
            if (which.equals(holder)) {
                refuse(HeadRefusal.NO_ROOM);
                proceed();
            } else if (which.equals(parsed)) {
                count(HeadRefusal.NO_ROOM.message());
                failStage(new StreamTcpException(HeadRefusal.NO_ROOM.message()));
            }
        }

        private void passHead() {
            passed = passed.concat(ByteString.fromArrayUnsafe(head, 0, headBytes));
            dropHead();
        }

        private void dropHead() {
            head = NOTHING;
            headBytes = 0;
            if (holder != null) {
                budget.release(holder);
                holder = null;
            }
        }

        private void refuse(HeadRefusal reason) {
            dropHead();
            count(reason.message());
            passed = passed.concat(reason.substitute());
            discarding = true;
        }

        private void endInput() {
            discarding = true;
            ending = true;
        }

        private void count(String reason) {
            budget.refused(address, reason);
        }

        @Override
        public void postStop() {
            dropHead();
            budget.release(parsed);
        }
    }
}
