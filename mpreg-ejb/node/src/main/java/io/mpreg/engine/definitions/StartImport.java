package io.mpreg.engine.definitions;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.engine.declaration.StartFiles;
import io.mpreg.engine.declaration.StartFiles.Age;
import io.mpreg.engine.definitions.Planning.Purpose;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.definitions.spi.StartFile;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.registry.ClusterRegistry;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The import of a node's own file. A node that is alone makes it before it serves. A member makes
 * it in the background once the registry has a leader, and repeats it until it succeeds or another
 * file is imported.
 *
 * <p>A member is not ready before its first attempt. After a failure it serves, degraded, with the
 * definitions of the earlier file, so that a restart takes no cluster down. Without an earlier file
 * it stays unready, because clients would find neither rules nor bindings.
 *
 * <pre>
 * the file is   the node
 * NEW           imports it, without pruning
 * NEWEST        creates what is missing, and keeps what operators have changed since
 * OLD           changes nothing
 * </pre>
 *
 * <p><b>Threads.</b> Thread-safe. One attempt runs at a time.
 */
public final class StartImport implements AutoCloseable {

    /**
     * The latest failed import.
     *
     * @param newest the file that the cluster had then
     */
    private record Failure(ErrorCode code, Optional<String> newest) {}

    private static final Logger LOG = System.getLogger(StartImport.class.getName());

    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration RETRY_REFUSED = Duration.ofSeconds(10);

    private final LocalNode node;
    private final StartFile file;
    private final StartFiles history;
    private final Scheduler workers;

    private volatile boolean done;
    private volatile boolean closed;
    private volatile String logged = "";
    private volatile @Nullable Failure failed;

    private StartImport(LocalNode node, Platform platform, StartFile file) {
        this.node = node;
        this.file = file;
        this.history = node.declarations().startFiles();
        this.workers = new Scheduler(platform.workers(), platform, () -> closed);
    }

    /**
     * Begins the import. Close the result before the node.
     *
     * @throws io.mpreg.api.MpregConfigException if a node that is alone cannot import the file
     */
    public static StartImport begin(LocalNode node, Platform platform, StartFile file) {
        StartImport start = new StartImport(node, platform, file);
        node.declarations().startsWith(names(file.content()), start::letsServe);
        if (node.registry().isPresent()) {
            node.monitor().outage(start::healthReasons);
            start.workers.after(POLL, start::attempt);
            return start;
        }
        try {
            // No other import can run before the node serves.
            start.run(() -> {});
            return start;
        } catch (MpregException e) {
            throw StartFile.refusal(file.path(), e);
        }
    }

    private static Set<String> names(DefinitionsFile file) {
        Set<String> names = new HashSet<>();
        for (Section section : file.sections()) {
            file.names(section).forEach(name -> names.add(section.kind() + " " + name));
        }
        file.queues().values().stream()
                .flatMap(queue -> queue.value().bindings().values().stream())
                .forEach(one -> names.add(QueueSection.BINDING + " " + one.place().name()));
        return names;
    }

    /* A node that serves without a majority by its policy cannot wait for one here. */
    private boolean letsServe() {
        return done
                || age() != Age.NEW
                || (failed != null && history.newest().isPresent())
                || node.registry().filter(ClusterRegistry::actsAlone).isPresent();
    }

    /* Health needs no login on some servers, so the problems themselves are only in the log. */
    private List<String> healthReasons() {
        Failure failure = failed;
        return done || failure == null
                ? List.of()
                : List.of(
                        "The file of "
                                + StartFile.KEY
                                + " is not imported; see "
                                + failure.code.id()
                                + " in the node's log");
    }

    /* A file that was imported after this one had failed is its correction. */
    private Age age() {
        Age age = history.age(file.content().fingerprint());
        Failure failure = failed;
        return age == Age.NEW && failure != null && !failure.newest.equals(history.newest())
                ? Age.OLD
                : age;
    }

    private void attempt() {
        if (closed) {
            return;
        }
        try {
            if (node.registry().flatMap(ClusterRegistry::decider).isEmpty() || !runInTurn()) {
                workers.upkeep(POLL, this::attempt);
            }
        } catch (RuntimeException e) {
            report(e);
            workers.upkeep(
                    codeOf(e) == ErrorCode.UNAVAILABLE ? RETRY : RETRY_REFUSED, this::attempt);
        }
    }

    /** Returns false if another import runs. */
    private boolean runInTurn() {
        try (FencedLock turn = definitions().takeTurn(Duration.ZERO).orElse(null)) {
            if (turn != null) {
                run(() -> NodeDefinitions.checkHeld(turn));
            }
            return turn != null;
        }
    }

    private NodeDefinitions definitions() {
        return new NodeDefinitions(node, Caller.NODE);
    }

    private void run(Runnable guard) {
        Age age = age();
        if (age == Age.OLD) {
            LOG.log(
                    Level.WARNING,
                    "{0}: {1} is not imported, because a later file has replaced it in this cluster; to go back to it, run ''mpreg definitions import''",
                    StartFile.KEY,
                    file.path());
        } else if (age == Age.NEW) {
            importNew(guard);
        } else {
            complete(guard);
        }
        history.record(file.content().fingerprint(), age);
        done = true;
    }

    private void importNew(Runnable guard) {
        try {
            apply(definitions().plan(file.content()), guard);
        } catch (RuntimeException e) {
            failed = new Failure(codeOf(e), history.newest());
            throw e;
        }
    }

    /* The node has served with this file before, so only an outage is worth another attempt. */
    private void complete(Runnable guard) {
        try {
            apply(definitions().plan(file.content(), Purpose.COMPLETE, Optional.empty()), guard);
        } catch (MpregException e) {
            if (e.code() == ErrorCode.UNAVAILABLE) {
                throw e;
            }
            LOG.log(Level.WARNING, "{0}: {1}: {2}", StartFile.KEY, file.path(), e.getMessage());
        }
    }

    private void apply(Plan plan, Runnable guard) {
        plan.run(
                guard,
                change ->
                        LOG.log(
                                change.destroys() ? Level.WARNING : Level.INFO,
                                "{0}: {1}",
                                StartFile.KEY,
                                LogText.message(change.text())));
    }

    private void report(RuntimeException failure) {
        String message = String.valueOf(failure.getMessage());
        if (closed || message.equals(logged)) {
            return;
        }
        logged = message;
        ErrorCode code = codeOf(failure);
        LOG.log(
                code == ErrorCode.UNAVAILABLE ? Level.WARNING : Level.ERROR,
                "{0}: {1}: {2} is not imported{3}. The node keeps trying: {4}",
                code.id(),
                StartFile.KEY,
                file.path(),
                letsServe() ? "" : ", so the node is not ready",
                message);
    }

    private static ErrorCode codeOf(RuntimeException failure) {
        return failure instanceof MpregException known ? known.code() : ErrorCode.INTERNAL;
    }

    @Override
    public void close() {
        closed = true;
    }
}
