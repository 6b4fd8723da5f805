package io.mpreg.engine.rpc.run;

import io.mpreg.api.rpc.CommandProgress;
import java.util.LinkedHashMap;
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

    private final LinkedHashMap<String, CommandProgress> ended = new LinkedHashMap<>();

    synchronized void ended(CommandProgress progress) {
        ended.remove(progress.commandId());
        ended.put(progress.commandId(), progress);
        if (ended.size() > MAX_COMMANDS) {
            Map.Entry<String, CommandProgress> oldest = ended.entrySet().iterator().next();
            ended.remove(oldest.getKey());
        }
    }

    synchronized Optional<CommandProgress> of(String commandId) {
        return Optional.ofNullable(ended.get(commandId));
    }
}
