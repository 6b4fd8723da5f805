package io.mpreg.engine.cluster.spi;

import java.util.concurrent.CompletionStage;

/** The receiver of one type of request. */
@FunctionalInterface
public interface RequestHandler {
    /**
     * Answers a request without blocking. A failure reaches the sender with its code, text and
     * details.
     */
    CompletionStage<byte[]> answer(Member from, byte[] request);
}
