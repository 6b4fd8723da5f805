package io.mpreg.engine.admin.backup;

import io.mpreg.concurrent.Futures;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.backup.BackupReader;
import io.mpreg.engine.backup.BackupWriter;
import io.mpreg.engine.rpc.RequestBackups;
import io.mpreg.engine.rpc.spi.SavedRequest;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The workflows and results of a backup. Their blocks have the kind of the counters, because the
 * command line of 0.3.0 refuses a file with any new kind.
 */
final class WorkflowBlocks {
    private static final String FIELD = "workflows";
    private static final String RECORDS = "records";

    /**
     * The name for the records of a workflow that release 0.5.0 cannot run. That release then finds
     * none, and refuses the file. Otherwise it would take a first stage, and run a child as an
     * orphan.
     */
    private static final String STAGED_RECORDS = "stagedRecords";

    private static final int MAX_PASSES = 3;

    /** An id that comes after all others. */
    private static final String END = String.valueOf(Character.MAX_VALUE);

    private final Inquiry in;
    private final BackupWriter out;
    private final Set<String> saved = new HashSet<>();
    private long hidden;

    WorkflowBlocks(Inquiry in, BackupWriter out) {
        this.in = in;
        this.out = out;
    }

    /** Returns those of a block, which may be of any kind. */
    static List<SavedRequest> read(BackupBlock block) {
        return block.kind() == BackupBlock.Kind.COUNTERS && block.count() > 0
                ? block.fields().objects(FIELD).stream().map(WorkflowBlocks::request).toList()
                : List.of();
    }

    private static SavedRequest request(Fields saved) {
        return SavedRequest.FORM.read(Fields.of(renamed(saved.fields(), STAGED_RECORDS, RECORDS)));
    }

    private static Map<?, ?> json(SavedRequest saved) {
        Map<?, ?> json = SavedRequest.FORM.json(saved);
        return RequestBackups.needsStages(saved) ? renamed(json, RECORDS, STAGED_RECORDS) : json;
    }

    private static Map<?, ?> renamed(Map<?, ?> object, String from, String to) {
        Map<Object, Object> copy = new LinkedHashMap<>();
        object.forEach((name, value) -> copy.put(name.equals(from) ? to : name, value));
        return copy;
    }

    /**
     * Writes those of some nodes, and returns their number. A further pass finds what has moved
     * behind the reader.
     */
    int write(Set<String> nodes, Set<String> leftOut) throws IOException {
        var stores = in.node().rpc().backups().readers(nodes);
        boolean moving = true;
        for (int pass = 0; moving && pass < MAX_PASSES; pass++) {
            List<Long> before = stores.stream().map(store -> page(store, END).moved()).toList();
            hidden = 0;
            for (var store : stores) {
                copy(store);
            }
            moving =
                    !before.equals(stores.stream().map(store -> page(store, END).moved()).toList());
        }
        if (moving) {
            leftOut.add(
                    "some of the workflows that were moving between nodes; repeat the backup after that");
        }
        if (hidden > 0) {
            leftOut.add(hidden + " workflows that this user may not see");
        }
        return saved.size();
    }

    private SavedRequest.Page page(
            Function<SavedRequest.Query, CompletableFuture<SavedRequest.Page>> store,
            String after) {
        return in.await(store.apply(new SavedRequest.Query(in.caller(), after)));
    }

    private void copy(Function<SavedRequest.Query, CompletableFuture<SavedRequest.Page>> store)
            throws IOException {
        for (Optional<String> after = Optional.of(""); after.isPresent(); ) {
            SavedRequest.Page page = page(store, after.get());
            List<?> fresh =
                    page.requests().stream()
                            .filter(one -> saved.add(one.id()))
                            .map(WorkflowBlocks::json)
                            .toList();
            if (!fresh.isEmpty()) {
                out.write(
                        new BackupBlock(
                                BackupBlock.Kind.COUNTERS,
                                fresh.size(),
                                Json.write(
                                        new Row()
                                                .with("counters", Map.of())
                                                .with("fence", 0)
                                                .with(FIELD, fresh))));
            }
            hidden += page.hidden();
            after = page.last();
        }
    }

    /** Restores those of a file, and makes a check before each block. */
    static void restore(Inquiry in, Path file, Runnable check) throws IOException {
        RequestBackups requests = in.node().rpc().backups();
        try (InputStream stream = Files.newInputStream(file)) {
            BackupReader reader = new BackupReader(stream);
            for (BackupBlock block = reader.next();
                    block.kind() != BackupBlock.Kind.QUEUE && block.kind() != BackupBlock.Kind.END;
                    block = reader.next()) {
                check.run();
                in.await(Futures.forAll(read(block), requests::restore));
            }
        }
    }
}
