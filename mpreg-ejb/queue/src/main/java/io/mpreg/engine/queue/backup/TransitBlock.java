package io.mpreg.engine.queue.backup;

import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.queue.cluster.send.WrappedSend;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A block of a backup with confirmed messages that had not reached their queue or cluster.
 *
 * @param source the number of the queue in which they waited, within the backup
 * @param parked true if they come behind the other messages in transit to their target
 * @param since the time at which the first one began to wait, in milliseconds since 1970
 * @param target their queue, or the link queue of their cluster
 */
public record TransitBlock(
        long source, boolean parked, long since, String target, List<QueueSend> sends) {

    private static final int OWN_LIFE = 1;
    private static final int RESENT = 2;

    /** Converts a block of the messages of a queue that has a {@link TransitKind}. */
    public static TransitBlock from(long source, String queue, BackupBlock messages) {
        TransitKind kind = TransitKind.of(queue).orElseThrow();
        List<SavedMessage> saved = SavedMessage.all(messages.body());
        List<WrappedSend> sends =
                saved.stream()
                        .map(
                                one ->
                                        kind == TransitKind.LINK
                                                ? new WrappedSend(queue, entry(one))
                                                : WrappedSend.in(queue, one.message().content()))
                        .toList();
        return new TransitBlock(
                source,
                kind == TransitKind.PARKED,
                saved.get(0).message().head().sentAt(),
                sends.get(0).queue(),
                sends.stream().map(WrappedSend::send).toList());
    }

    private static QueueSend entry(SavedMessage one) {
        StoredMessage message = one.message();
        return one.copies().dead().values().stream()
                .findAny()
                .map(
                        cause ->
                                QueueSend.dead(
                                        message.head().id(), message.content(), cause.reason()))
                .orElseGet(
                        () ->
                                new QueueSend(
                                        message.head().id(),
                                        message.content(),
                                        message.head().terms(),
                                        true));
    }

    /** Returns whether the target belongs into a backup. */
    public boolean isSaved() {
        return TransitKind.isTarget(target);
    }

    /** Returns whether a block has messages from the same queue as this one. */
    public boolean hasSourceOf(BackupBlock block) {
        return block.kind() == BackupBlock.Kind.TRANSIT
                && ByteBuffer.wrap(block.body()).getLong() == source;
    }

    public BackupBlock toBlock() {
        BlockBody out =
                new BlockBody(256).number(source).number(parked ? 1 : 0).number(since).text(target);
        for (QueueSend send : sends) {
            out.number((send.ownLife() ? OWN_LIFE : 0) | (send.resent() ? RESENT : 0))
                    .text(send.deadReason())
                    .message(
                            new StoredMessage(
                                    new StoredHead(0, send.id(), 0, send.terms(), 0),
                                    send.content()));
        }
        return new BackupBlock(BackupBlock.Kind.TRANSIT, sends.size(), out.toBytes());
    }

    /** Reads the result of {@link #toBlock}. */
    public static TransitBlock of(BackupBlock block) {
        ByteBuffer in = ByteBuffer.wrap(block.body());
        return new TransitBlock(
                in.getLong(), in.getLong() != 0, in.getLong(), BlockBody.text(in), sends(in));
    }

    private static List<QueueSend> sends(ByteBuffer in) {
        List<QueueSend> all = new ArrayList<>();
        while (in.hasRemaining()) {
            long flags = in.getLong();
            String deadReason = BlockBody.text(in);
            StoredMessage message = BlockBody.message(in);
            all.add(
                    new QueueSend(
                            message.head().id(),
                            message.content(),
                            message.head().terms(),
                            (flags & OWN_LIFE) != 0,
                            (flags & RESENT) != 0,
                            deadReason,
                            "",
                            0,
                            false));
        }
        return all;
    }
}
