package io.mpreg.client.connection;

import java.util.ArrayList;
import java.util.List;

/**
 * The replies of one frame, completed in one callback.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class ReplyBatch implements Runnable {

    private final List<Reply> replies = new ArrayList<>();

    void add(Reply reply) {
        replies.add(reply);
    }

    @Override
    public void run() {
        for (int i = 0; i < replies.size(); i++) {
            replies.get(i).finish();
        }
    }
}
