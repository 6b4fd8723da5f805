package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.archive.ArchiveBlock;
import io.mpreg.engine.rpc.archive.EndedWorkflow;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.spi.SavedRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Reads the requests and results of a store for a backup, while they go on.
 *
 * <p><b>Threads.</b> Thread-safe; it reads on the calling thread.
 */
record SavedPages(WorkflowStore store, Admission open, ResultIndex results) {
    private static final int MAX_REQUESTS = 512;
    private static final int MAX_CHARACTERS = 512 << 10;

    SavedRequest.Page read(SavedRequest.Query query, long moved) {
        Permissions reader = store.services.own().forCaller(query.reader()).permissions();
        TreeSet<String> ids = new TreeSet<>();
        Consumer<String> offer =
                id -> {
                    if (id.compareTo(query.after()) > 0
                            && ids.add(id)
                            && ids.size() > MAX_REQUESTS) {
                        ids.pollLast();
                    }
                };
        // A request leaves the open ones only after its result has entered the index.
        open.all().forEach(resident -> offer.accept(resident.id));
        results.all().forEach(result -> offer.accept(result.id()));
        results.archive.blockIds().forEach(offer);
        List<SavedRequest> saved = new ArrayList<>();
        Optional<String> last = Optional.empty();
        int hidden = 0;
        for (long size = 0; !ids.isEmpty() && size < MAX_CHARACTERS; ) {
            String id = Objects.requireNonNull(ids.pollFirst());
            last = Optional.of(id);
            try {
                SavedRequest one = read(id, reader).orElse(null);
                if (one != null) {
                    saved.add(one);
                    size += one.records().stream().mapToLong(part -> part.base64().length()).sum();
                }
            } catch (Hidden e) {
                hidden++;
            }
        }
        store.requireOpen();
        return new SavedRequest.Page(saved, hidden, last, moved);
    }

    private static final class Hidden extends Exception {
        private static final long serialVersionUID = 1L;
    }

    private Optional<SavedRequest> read(String id, Permissions reader) throws Hidden {
        Payload block = results.archive.read(id).orElse(null);
        if (block != null) {
            if (!reader.isUnrestricted()
                    && !ArchiveBlock.decode(block).items().stream()
                            .map(item -> item.workflow().origin())
                            .distinct()
                            .allMatch(origin -> origin.isSeenBy(reader))) {
                throw new Hidden();
            }
            return Optional.of(new SavedRequest(id, true, List.of(SavedRequest.Part.of(block))));
        }
        for (WorkflowHandle resident = open.findOwn(id);
                resident != null && resident.storing == null && !resident.moved;
                resident = open.findOwn(id)) {
            long[] facts = resident.facts();
            try {
                List<Payload> records =
                        LongStream.concat(LongStream.of(resident.ref), LongStream.of(facts))
                                .mapToObj(ref -> store.records.read(ref).payload())
                                .toList();
                if (!resident.origin.isSeenBy(reader) || !seesEvents(reader, records.get(0))) {
                    throw new Hidden();
                }
                return Optional.of(
                        new SavedRequest(
                                id, false, records.stream().map(SavedRequest.Part::of).toList()));
            } catch (MpregException e) {
                if (resident.moved || results.find(id).isPresent()) {
                    break;
                }
                // A pause that was replaced meanwhile has lost its record.
                if (Arrays.equals(facts, resident.facts())) {
                    throw e;
                }
            }
        }
        Optional<EndedWorkflow> result = results.find(id);
        if (result.filter(entry -> !entry.origin().isSeenBy(reader)).isPresent()) {
            throw new Hidden();
        }
        return result.flatMap(results::read)
                .map(
                        end ->
                                new SavedRequest(
                                        id, true, List.of(SavedRequest.Part.of(end.encode()))));
    }

    private boolean seesEvents(Permissions reader, Payload request) {
        return reader.isUnrestricted()
                || LoadedCall.of(StoredCall.read(request), store.services).graph().events().stream()
                        .allMatch(event -> reader.subscribesTo(event.pattern()));
    }
}
