package io.ottla.web;

import akka.http.javadsl.model.HttpRequest;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import java.util.Optional;

/** Starts an {@link Exchange} for each request of one connection, and reports a failed connection to the last one. */
final class ExchangeStage extends GraphStage<FlowShape<HttpRequest, HttpRequest>> {
    private final Inlet<HttpRequest> in = Inlet.create("Exchange.in");
    private final Outlet<HttpRequest> out = Outlet.create("Exchange.out");
    private final FlowShape<HttpRequest, HttpRequest> shape = FlowShape.of(in, out);
    private final ConnectionWatch watch;

    ExchangeStage(ConnectionWatch watch) {
        this.watch = watch;
    }

    @Override
    public FlowShape<HttpRequest, HttpRequest> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        private Optional<Exchange> last = Optional.empty();

        Logic() {
            super(shape);
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPush() {
                    HttpRequest request = grab(in);
                    Exchange exchange = new Exchange(request, watch);
                    last.ifPresent(Exchange::superseded);
                    last = Optional.of(exchange);
                    push(out, exchange.forRoutes(request));
                }

                @Override
                public void onPull() {
                    pull(in);
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    last.ifPresent(exchange -> exchange.requestsEnded(failure));
                    failStage(failure);
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    last.ifPresent(exchange -> exchange.requestsEnded(cause));
                    cancelStage(cause);
                }
            });
        }

        @Override
        public void postStop() {
            last.ifPresent(Exchange::superseded);
        }
    }
}
