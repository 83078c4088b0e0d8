package io.ottla.protocol.net;

import io.netty.channel.Channel;
import io.ottla.protocol.net.frames.FrameDecoder;
import io.ottla.protocol.net.frames.LoginFrames;
import io.ottla.protocol.net.frames.ParsedRequest;
import io.ottla.protocol.net.frames.RequestFrame;
import io.ottla.protocol.net.frames.RequestParser;
import io.ottla.protocol.net.responses.Exchange;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/** Reads SASL messages from frames and writes their answers. Each answer keeps its place among the connection's responses. */
record SaslWire(RequestParser parser, Channel channel, Connection connection) {
    /** A SaslHandshake request. After version 0 the tokens travel in bare frames. */
    record Handshake(String mechanism, boolean bareTokens, Exchange exchange) {
        void answer(Errors error, Collection<String> enabled) {
            exchange.complete(
                    new SaslHandshakeResponseData().setErrorCode(error.code()).setMechanisms(List.copyOf(enabled)));
        }
    }

    /** A token of the client, and where its answer goes. */
    record Token(SaslAuthenticateRequestData request, Consumer<SaslAuthenticateResponseData> reply) {
        void answer(byte[] challenge, long lifetimeMs) {
            reply.accept(
                    new SaslAuthenticateResponseData().setAuthBytes(challenge).setSessionLifetimeMs(lifetimeMs));
        }

        void refuse(String message) {
            reply.accept(new SaslAuthenticateResponseData()
                    .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                    .setErrorMessage(message));
        }

        @Override
        public String toString() {
            return "Token[hidden]";
        }
    }

    Handshake handshake(RequestFrame frame) {
        ParsedRequest.Call call = (ParsedRequest.Call) parser.parse(frame.bytes());
        return new Handshake(
                ((SaslHandshakeRequestData) call.body()).mechanism(),
                call.header().requestApiVersion() == 0,
                open(call, frame));
    }

    Token token(RequestFrame frame) {
        ParsedRequest.Call call = (ParsedRequest.Call) parser.parse(frame.bytes());
        return new Token((SaslAuthenticateRequestData) call.body(), open(call, frame)::complete);
    }

    /** A bare frame cannot carry an error; the client only sees the connection close. */
    Token bareToken(RequestFrame frame) {
        return new Token(new SaslAuthenticateRequestData().setAuthBytes(Utils.toArray(frame.bytes())), response -> {
            if (response.errorCode() == Errors.NONE.code()) {
                byte[] bytes = response.authBytes();
                channel.writeAndFlush(
                        channel.alloc().buffer().writeInt(bytes.length).writeBytes(bytes), channel.voidPromise());
            }
        });
    }

    /** The task that answers a request in the middle of a login with ILLEGAL_SASL_STATE. A large request gets no answer. */
    Runnable illegalState(RequestFrame frame) {
        if (frame.length() >= FrameDecoder.MIN_FRAME_BYTES
                && frame.length() <= LoginFrames.FREE_BYTES
                && parser.parse(frame.bytes()) instanceof ParsedRequest.Call call) {
            Optional<ApiMessage> error = RequestDispatcher.errorResponse(frame, Errors.ILLEGAL_SASL_STATE.exception());
            if (error.isPresent()) {
                Exchange exchange = open(call, frame);
                return () -> exchange.complete(error.get());
            }
        }
        return () -> {};
    }

    private Exchange open(ParsedRequest.Call call, RequestFrame frame) {
        return connection.requests().open(call, call.header().requestApiVersion(), frame, true);
    }
}
