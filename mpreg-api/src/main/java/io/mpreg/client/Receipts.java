package io.mpreg.client;

import java.util.ArrayList;
import java.util.List;

/**
 * The replies of one frame, completed in one callback.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class Receipts implements Runnable {

    private final List<Reply> replies = new ArrayList<>();

    void add(Reply reply) {
        replies.add(reply);
    }

    @Override
    public void run() {
        for (int i = 0; i < replies.size(); i++) {
            replies.get(i).show();
        }
    }
}
