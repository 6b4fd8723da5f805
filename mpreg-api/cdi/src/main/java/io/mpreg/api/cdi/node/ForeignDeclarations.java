package io.mpreg.api.cdi.node;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.EarlyDeclaration;
import io.mpreg.wire.transaction.EarlyDeclaration.Kind;
import io.mpreg.wire.transaction.RefusalKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain CarriedDeclaration declarations in rows}, as prerequisites of those rows alone.
 * They only add what is missing, because a row does not tell which version is the newer one.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ForeignDeclarations {
    private static final System.Logger LOG = System.getLogger(Prerequisites.class.getName());

    /** The most that are remembered. One that is forgotten is made again. */
    private static final int MAX_KNOWN = 4096;

    private final NodeTracker node;
    private final MessageNeeds needs;

    /** The application's own groups, persistent names and functions with topics. */
    private final Map<String, Prerequisite> own = new ConcurrentHashMap<>();

    /** Guarded by itself. */
    private final Map<CarriedDeclaration, Prerequisite> known = new LinkedHashMap<>();

    // Guarded by this.
    private final List<String> unclaimed = new ArrayList<>();
    private @Nullable Consumer<List<String>> claim;

    ForeignDeclarations(NodeTracker node, MessageNeeds needs) {
        this.node = node;
        this.needs = needs;
    }

    /** Notes a declaration of the application itself, which takes the place of a carried one. */
    void addOwn(EarlyDeclaration declaration, Prerequisite one) {
        receiver(declaration).ifPresent(entry -> own.putIfAbsent(entry, one));
    }

    /** Returns the entry of a declaration in the application's list of durable receivers. */
    private static Optional<String> receiver(EarlyDeclaration declaration) {
        return switch (declaration.kind()) {
            case QUEUE, BINDING -> Optional.empty();
            case GROUP ->
                    Optional.of(declaration.asGroup())
                            .map(one -> "group " + one.queue() + " " + one.group().orElse(""));
            case NAME -> declaration.asName().durable().map(name -> "name " + name);
            case FUNCTION -> Optional.of("function " + declaration.asFunction().name());
        };
    }

    /** Returns the prerequisite that stands for a carried declaration. */
    Prerequisite of(CarriedDeclaration carried) {
        synchronized (known) {
            if (known.size() >= MAX_KNOWN) {
                known.remove(known.keySet().iterator().next());
            }
            return known.computeIfAbsent(carried, this::prerequisite);
        }
    }

    private Prerequisite prerequisite(CarriedDeclaration carried) {
        EarlyDeclaration declaration = carried.declaration();
        return receiver(declaration)
                .map(own::get)
                // The queue of a function need not wait for the start of its bean.
                .filter(any -> !carried.optional() && declaration.kind() != Kind.FUNCTION)
                .orElseGet(
                        () ->
                                Prerequisite.of(
                                        declaration,
                                        TrackedRegistration.ofDeclaration(
                                                declaration.description(),
                                                client -> makeOrReport(client, carried))));
    }

    private void makeOrReport(MpregClient client, CarriedDeclaration carried) {
        try {
            make(client, carried);
        } catch (MpregException e) {
            if (RefusalKind.isAbsence(e)) {
                throw e;
            }
            if (mayPass(e)) {
                throw MpregException.of(
                        ErrorCode.UNAVAILABLE, TrackedRegistrations.describe(e), Map.of(), e);
            }
            if (!Prerequisites.isMissingStream(e)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the outbox sends rows without {0}, which their sender declares: {1}",
                        LogText.of(describe(carried.declaration())),
                        LogText.of(TrackedRegistrations.describe(e)));
            }
            throw e;
        }
    }

    /** Returns whether a declaration is worth another attempt. A limit may stay for good. */
    static boolean mayPass(MpregException failure) {
        return RefusalKind.isTransient(failure) && failure.code() != ErrorCode.LIMIT_REACHED;
    }

    private void make(MpregClient client, CarriedDeclaration carried) {
        EarlyDeclaration declaration = carried.declaration();
        if (receiver(declaration).filter(own::containsKey).isPresent()) {
            if (declaration.kind() == Kind.FUNCTION) {
                node.early().declareNow(client, declaration);
            }
            return;
        }
        Optional<EarlyDeclaration> missing =
                switch (declaration.kind()) {
                    case BINDING -> withoutOwnPatterns(declaration.asBinding());
                    // Otherwise its queue would be kept for an instance on this node.
                    case NAME ->
                            Optional.of(EarlyDeclaration.of(declaration.asName().shared(true)));
                    case QUEUE, GROUP, FUNCTION -> Optional.of(declaration);
                };
        if (missing.isEmpty()) {
            return;
        }
        declaration
                .queue()
                .ifPresent(
                        name ->
                                createIfMissing(
                                        client,
                                        name,
                                        carried.queue().map(EarlyDeclaration::asQueue)));
        if (declaration.kind() != Kind.QUEUE) {
            node.early().declareNow(client, missing.get());
        }
        receiver(declaration).filter(any -> carried.claimed()).ifPresent(this::claim);
        LOG.log(
                System.Logger.Level.INFO,
                "the outbox has made sure of {0}, which the sender of a row declares",
                LogText.of(describe(declaration)));
    }

    private static String describe(EarlyDeclaration declaration) {
        Optional<String> group =
                declaration.kind() == Kind.GROUP ? declaration.asGroup().group() : Optional.empty();
        return declaration.description() + group.map(name -> " (" + name + ")").orElse("");
    }

    private Optional<EarlyDeclaration> withoutOwnPatterns(QueueBinding binding) {
        return Optional.of(
                        binding.patterns().stream()
                                .filter(pattern -> !needs.binds(binding.queue(), pattern))
                                .toList())
                .filter(patterns -> !patterns.isEmpty())
                .map(
                        patterns ->
                                new QueueBinding(
                                        binding.queue(),
                                        patterns,
                                        binding.priority(),
                                        binding.weight(),
                                        binding.enabled(),
                                        binding.guarantee(),
                                        binding.all(),
                                        binding.selector()))
                .map(EarlyDeclaration::of);
    }

    private static void createIfMissing(
            MpregClient client, String queue, Optional<QueueSpec> creation) {
        try {
            if (client.queues().info(queue).isEmpty()) {
                client.queues()
                        .create(
                                creation.orElseThrow(
                                        () -> MpregRequestException.notFound("stream", queue)));
            }
        } catch (MpregUnavailableException e) {
            if (!Prerequisites.isOwnerAway(e)) {
                throw e;
            }
        } catch (MpregRequestException e) {
            // A conflict shows that somebody else has just created it.
            if (e.code() != ErrorCode.CONFLICT) {
                throw e;
            }
        }
    }

    /**
     * Sets the action that declares further receivers for a moment; null when the application
     * stops. They then become orphans unless their own version runs, and refuse no sender after a
     * rollback.
     */
    public synchronized void claimWith(@Nullable Consumer<List<String>> action) {
        claim = action;
        claimAll();
    }

    private synchronized void claim(String receiver) {
        if (!unclaimed.contains(receiver) && unclaimed.size() < MAX_KNOWN) {
            unclaimed.add(receiver);
        }
        claimAll();
    }

    private synchronized void claimAll() {
        if (claim != null && !unclaimed.isEmpty()) {
            claim.accept(List.copyOf(unclaimed));
            unclaimed.clear();
        }
    }
}
