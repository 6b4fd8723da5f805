package io.mpreg.engine.rpc.run;

import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.memory.RecentMap;
import java.util.Map;
import java.util.Optional;

/**
 * The final progress of recently ended commands whose requests had progress on. The oldest entry is
 * evicted at the limit.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RecentProgress {

    static final int MAX_COMMANDS = 1000;

    private record Owned(CommandProgress progress, String owner) {}

    private final Map<String, Owned> ended = RecentMap.lastAdded(MAX_COMMANDS);

    synchronized void ended(CommandProgress progress, String owner) {
        ended.remove(progress.commandId());
        ended.put(progress.commandId(), new Owned(progress, owner));
    }

    synchronized Optional<CommandProgress> of(String commandId, Permissions reader) {
        return Optional.ofNullable(ended.get(commandId))
                .filter(known -> reader.seesCall(known.owner, known.progress.function()))
                .map(Owned::progress);
    }
}
