package io.mpreg.engine.declaration;

import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.form.Form;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The definitions files with which nodes have started, by their fingerprints. They tell the file of
 * a node that an update has not reached from one that somebody has taken back.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StartFiles {

    /** The place of a starting node's file in the history of its cluster. */
    public enum Age {
        /** The cluster has never had it, or the node has changed back to it from the newest. */
        NEW,
        /** It was imported last. */
        NEWEST,
        /** Another one has replaced it. */
        OLD
    }

    private record Start(String node, String file) {}

    /** The stored form; each list has its latest item last. */
    private record History(List<String> files, List<Start> starts) {}

    private static final DefinitionKind KIND = DefinitionKind.of("definitions files");
    private static final String KEY = "history";
    private static final Form<History> FORM = Form.of(History.class);

    /** The number of files, and of nodes, that are remembered; the oldest go first. */
    private static final int REMEMBERED = 200;

    private final Registry registry;
    private final String node;

    /** Declares the kind, before the cluster starts. */
    public StartFiles(Registry registry, String node) {
        this.registry = registry;
        this.node = node;
        registry.declare(KIND);
    }

    private static History history(Optional<Definition> stored) {
        return stored.map(one -> FORM.fromBytes(one.value()))
                .orElse(new History(List.of(), List.of()));
    }

    /** Returns the file that was imported last; empty if the cluster has had none. */
    public Optional<String> newest() {
        return history(registry.find(KIND, KEY)).files.stream().reduce((earlier, later) -> later);
    }

    /** Returns the age of this node's file, by its copy of the registry. */
    public Age age(String file) {
        History history = history(registry.find(KIND, KEY));
        if (!history.files.contains(file)) {
            return Age.NEW;
        }
        String newest = history.files.get(history.files.size() - 1);
        if (file.equals(newest)) {
            return Age.NEWEST;
        }
        return history.starts.contains(new Start(node, newest)) ? Age.NEW : Age.OLD;
    }

    /** Records this node's start with a file that had an age. It blocks. */
    public void record(String file, Age age) {
        Registry.Edit edit =
                stored -> {
                    History before = history(stored);
                    Stream<String> others = before.files.stream().filter(one -> !one.equals(file));
                    Start start = new Start(node, file);
                    return Optional.of(
                            FORM.toBytes(
                                    new History(
                                            age == Age.NEW ? ending(others, file) : before.files,
                                            ending(
                                                    before.starts.stream()
                                                            .filter(one -> !one.node.equals(node)),
                                                    start))));
                };
        registry.await(registry.maintain(KIND, KEY, edit));
    }

    private static <T> List<T> ending(Stream<T> earlier, T last) {
        List<T> all = Stream.concat(earlier, Stream.of(last)).toList();
        return all.subList(Math.max(0, all.size() - REMEMBERED), all.size());
    }
}
