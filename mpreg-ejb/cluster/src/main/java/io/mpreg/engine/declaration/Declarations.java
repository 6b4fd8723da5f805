package io.mpreg.engine.declaration;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * The definitions that have a source of their own, and that no import may therefore prune. Each is
 * named by its kind, a blank and its name.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Declarations {

    /** The definitions that an application declared at its last start. */
    private record Statement(String application, List<String> definitions) {}

    private static final Logger LOG = System.getLogger(Declarations.class.getName());

    private static final DefinitionKind KIND = DefinitionKind.of("application");
    private static final Form<Statement> FORM = Form.of(Statement.class);

    // The limits of the statements, which every node keeps on its heap.
    private static final int MAX_STATEMENT_BYTES = 256 << 10;
    private static final int MAX_BYTES = 8 << 20;
    private static final int MAX_STATEMENTS = 1_000;

    private final Registry registry;
    private final StartFiles startFiles;
    private final DeclaredReceivers receivers;

    /** The stored statements, by user and application. */
    private final Map<String, byte[]> statements = new ConcurrentHashMap<>();

    private volatile Set<String> ofStartFile = Set.of();
    private volatile BooleanSupplier imported = () -> true;

    /** Follows the registry, before the cluster starts. */
    public Declarations(Registry registry, Optional<Cluster> cluster, String node) {
        this.receivers = new DeclaredReceivers(registry, cluster, node);
        this.registry = registry;
        this.startFiles = new StartFiles(registry, node);
        registry.watch(KIND, this::changed);
    }

    private void changed(String key) {
        registry.find(KIND, key)
                .ifPresentOrElse(
                        stored -> statements.put(key, stored.value()),
                        () -> statements.remove(key));
    }

    /**
     * Replaces what an application declares, and blocks if that is a change. Beyond a limit it only
     * warns, because the application works all the same.
     */
    public void declare(Caller by, String application, List<String> definitions) {
        replace(by, application, definitions);
        if (by.baseName().isPresent()) {
            statements.values().stream()
                    .map(stored -> FORM.fromBytes(stored).application)
                    .filter(other -> !other.equals(application) && isSame(by, application, other))
                    .toList()
                    .forEach(former -> replace(by, former, List.of()));
        }
    }

    /**
     * Returns whether a stored name is the one that a caller declares, or that of its other
     * version.
     */
    public static boolean isSame(Caller by, String application, String stored) {
        return stored.equals(application)
                || (by.isApplication(application) && by.isApplication(stored));
    }

    private void replace(Caller by, String application, List<String> definitions) {
        String key = application + " " + by.principal();
        byte[] value =
                definitions.isEmpty()
                        ? null
                        : FORM.toBytes(
                                new Statement(application, definitions.stream().sorted().toList()));
        if (Arrays.equals(value, statements.get(key))) {
            return;
        }
        if (value != null && !hasRoom(key, value.length)) {
            LOG.log(
                    Logger.Level.WARNING,
                    "MPREG-1429: there is no room for the list of what application ''{0}'' declares, so ''mpreg definitions import --prune'' may remove that",
                    LogText.of(application));
            return;
        }
        registry.await(registry.update(KIND, key, present -> Optional.ofNullable(value)));
    }

    private boolean hasRoom(String key, int bytes) {
        Map<String, byte[]> others = new HashMap<>(statements);
        others.remove(key);
        return bytes <= MAX_STATEMENT_BYTES
                && others.size() < MAX_STATEMENTS
                && others.values().stream().mapToLong(one -> one.length).sum() + bytes <= MAX_BYTES;
    }

    public DeclaredReceivers receivers() {
        return receivers;
    }

    public StartFiles startFiles() {
        return startFiles;
    }

    /**
     * Notes the file with which this node starts.
     *
     * @param isImported whether the node need not wait for its import any more
     */
    public void startsWith(Set<String> definitions, BooleanSupplier isImported) {
        ofStartFile = Set.copyOf(definitions);
        imported = isImported;
    }

    /** Returns whether this node is not ready, because its file is still to be imported. */
    public boolean awaitsImport() {
        return !imported.getAsBoolean();
    }

    /** Returns the source of each declared definition, as the subject of a sentence. */
    public Map<String, String> sources() {
        Map<String, String> sources = new HashMap<>();
        for (byte[] stored : statements.values()) {
            Statement statement = FORM.fromBytes(stored);
            String source = "application '" + statement.application + "'";
            statement.definitions.forEach(name -> sources.put(name, source));
        }
        ofStartFile.forEach(name -> sources.put(name, "the file of mpreg.node.definitions"));
        return sources;
    }
}
