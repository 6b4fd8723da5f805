package io.mpreg.engine.declaration;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.form.Form;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The application to which each pattern of a declared receiver belongs, so that a neighbour can
 * tell the patterns of others from those of its own former version.
 *
 * <p>The patterns belong to the first application that has declared the receiver. If several
 * declare it, each records the patterns that it uses, and takes over those whose holder is away. So
 * a renamed application inherits its topics.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
public final class DeclaredTopics {
    private record Held(String pattern, String application) {}

    private record Holders(List<Held> patterns) {
        static final Holders NONE = new Holders(List.of());

        Optional<String> of(String pattern) {
            return patterns.stream()
                    .filter(one -> one.pattern.equals(pattern))
                    .map(Held::application)
                    .findFirst();
        }
    }

    /**
     * One client's use of a receiver.
     *
     * @param receiver its {@linkplain ReceiverKeys key}
     * @param bound the patterns for which its queue collects
     * @param wanted the client's patterns
     */
    public record Use(Caller client, String receiver, List<String> bound, List<String> wanted) {}

    private final DeclaredReceivers receivers;

    /** Only for the receivers that several applications declare. */
    private final ReceiverTable<Holders> stored;

    DeclaredTopics(Registry registry, DeclaredReceivers receivers) {
        this.receivers = receivers;
        this.stored = new ReceiverTable<>(registry, "receiver-topics", Form.of(Holders.class));
    }

    /** Returns the bound patterns that belong to other applications. */
    public List<String> ofOthers(Use use) {
        return use.bound.stream()
                .filter(pattern -> holder(use, pattern).filter(one -> !isOwn(use, one)).isPresent())
                .toList();
    }

    /**
     * Returns the refusal of a client that has only the name in common with an application that is
     * away; empty for any other.
     *
     * @param subject the receiver in words
     */
    public Optional<MpregException> conflict(Use use, String subject, String queue) {
        if (use.bound.stream()
                .anyMatch(
                        pattern ->
                                use.wanted.contains(pattern)
                                        || holder(use, pattern)
                                                .filter(one -> isOwn(use, one))
                                                .isPresent())) {
            return Optional.empty();
        }
        return use.bound.stream()
                .flatMap(pattern -> holder(use, pattern).stream())
                .distinct()
                .filter(application -> !receivers.runs(application))
                .findFirst()
                .map(
                        application ->
                                MpregException.of(
                                        ErrorCode.CONFLICT,
                                        "%s collects %s for %s, which declares it and is away; choose another name. If that application is gone for good, discard its messages with 'mpreg queue rm %s'"
                                                .formatted(
                                                        subject,
                                                        use.bound,
                                                        ReceiverKeys.ownerOf(application).name(),
                                                        queue),
                                        Map.of("queue", queue)));
    }

    /** Throws the {@link #conflict}, or else records the patterns of a client. */
    public void admit(Use use, String subject, String queue) {
        Optional<MpregException> conflict = conflict(use, subject, queue);
        if (conflict.isPresent()) {
            throw conflict.get();
        }
        List<String> all = receivers.applications(use.receiver);
        if (all.size() < 2) {
            drop(use.receiver);
            return;
        }
        all.stream()
                .filter(application -> receivers.runs(application, use.client))
                .findFirst()
                .ifPresent(own -> hold(use, own, all));
    }

    private void drop(String receiver) {
        if (stored.find(receiver).isPresent() && receivers.applications(receiver).size() < 2) {
            stored.change(receiver, present -> Optional.empty());
        }
    }

    private void hold(Use use, String own, List<String> declarers) {
        if (stored.find(use.receiver).isEmpty()) {
            // A new record removes those of deleted receivers, which no client uses any more.
            stored.keys().forEach(this::drop);
        }
        List<String> running = declarers.stream().filter(receivers::runs).toList();
        stored.change(
                use.receiver,
                present -> {
                    Holders before = present.orElse(Holders.NONE);
                    Stream<Held> used =
                            use.wanted.stream()
                                    .map(
                                            pattern ->
                                                    new Held(
                                                            pattern,
                                                            before.of(pattern)
                                                                    .filter(running::contains)
                                                                    .orElse(own)));
                    Stream<Held> kept =
                            before.patterns.stream()
                                    .filter(
                                            one ->
                                                    use.bound.contains(one.pattern)
                                                            && !use.wanted.contains(one.pattern));
                    return Optional.of(
                            new Holders(
                                    Stream.concat(used, kept)
                                            .distinct()
                                            .sorted(Comparator.comparing(Held::pattern))
                                            .toList()));
                });
    }

    private Optional<String> holder(Use use, String pattern) {
        List<String> all = receivers.applications(use.receiver);
        return stored.find(use.receiver)
                .flatMap(holders -> holders.of(pattern))
                // An operator who keeps the receiver of another holds none of its topics.
                .or(() -> all.stream().filter(one -> !one.equals(ReceiverKeys.OWNER)).findFirst())
                .filter(all::contains);
    }

    /* An application in the server is also known in a version whose edition declares nothing. */
    private boolean isOwn(Use use, String application) {
        return receivers.runs(application, use.client)
                || application.equals(ReceiverKeys.OWNER + use.client.owner())
                || (use.client.principal().isEmpty()
                        && ReceiverKeys.ownerOf(application).includes(use.client));
    }
}
