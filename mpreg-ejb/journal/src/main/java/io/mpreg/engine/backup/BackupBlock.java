package io.mpreg.engine.backup;

import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.util.Map;

/**
 * A block of a backup.
 *
 * @param count the number of its items; in the head of a queue, an upper bound of its messages
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record BackupBlock(Kind kind, int count, byte[] body) {
    /** The kinds of blocks, each with its letter in the file. */
    public enum Kind {
        START('S'),
        TRANSIT('T'),
        QUEUE('Q'),
        MESSAGES('M'),
        KEYS('K'),
        QUEUE_END('Z'),
        COUNTERS('C'),
        DEFINITIONS('D'),
        FAILURE('F'),
        END('E');

        final byte letter;

        Kind(char letter) {
            this.letter = (byte) letter;
        }
    }

    /** Creates a block that holds a JSON object. */
    public static BackupBlock json(Kind kind, Map<String, ?> object) {
        return new BackupBlock(kind, 0, Json.write(object));
    }

    /** Reads the body as a JSON object. */
    public Fields fields() {
        return Fields.of(Json.parse(body));
    }
}
