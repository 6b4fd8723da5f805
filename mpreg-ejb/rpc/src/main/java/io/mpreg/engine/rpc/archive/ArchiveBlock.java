package io.mpreg.engine.rpc.archive;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Some ended workflows of one group, as one record that never changes. A start reads the hashes
 * without unpacking the items.
 *
 * @param id tells a block that is moved or restored again
 * @param lastEnd the latest end among its workflows, by the clock of its first store
 * @param shift the milliseconds by which the clock of its present store is ahead
 * @param packed the items, compressed
 */
@SuppressWarnings("ArrayRecordComponent") // It is neither copied nor compared.
public record ArchiveBlock(
        String id, Group group, long lastEnd, long shift, List<IdHash> hashes, byte[] packed) {
    private static final String CONTENT_TYPE = "application/vnd.mpreg.archive.1";

    /**
     * A backup reads by ascending ids, and must reach the blocks after the results that may enter
     * them.
     */
    private static final String ID_PREFIX = "\uFFFEarchive-";

    /** The workflows that share their room and their time. */
    public record Group(String share, boolean keepsResults, boolean keptFailures) {
        static Group of(EndedWorkflow one) {
            return new Group(one.origin().share(), one.keepsResult(), one.isKeptFailure());
        }
    }

    /**
     * One workflow of a block.
     *
     * @param end the record of its end, unless its result is dropped
     */
    public record Item(EndedWorkflow workflow, Optional<Payload> end) {
        private void write(BinaryWriter out) {
            workflow.write(out);
            out.flag(end.isPresent());
            end.ifPresent(record -> out.text(record.contentType()).sized(record.bytes()));
        }
    }

    static ArchiveBlock of(Ulid id, List<Item> items) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try (DeflaterOutputStream out = new DeflaterOutputStream(packed, deflater)) {
            out.write(BinaryWriter.record(all -> all.list(items, Item::write)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            deflater.end();
        }
        return new ArchiveBlock(
                ID_PREFIX + id,
                Group.of(items.get(0).workflow),
                items.stream().mapToLong(one -> one.workflow.endedAt()).max().orElseThrow(),
                0,
                items.stream().map(one -> IdHash.of(one.workflow.id())).toList(),
                packed.toByteArray());
    }

    public List<Item> items() {
        try (InflaterInputStream all = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            return BinaryReader.record(all.readAllBytes())
                    .list(
                            in ->
                                    new Item(
                                            EndedWorkflow.read(in, shift),
                                            in.flag()
                                                    ? Optional.of(
                                                            new Payload(in.text(), in.sized()))
                                                    : Optional.empty()));
        } catch (IOException e) {
            throw MpregException.of(
                    ErrorCode.STORAGE,
                    "a block of ended workflows is damaged: " + e.getMessage(),
                    Map.of(),
                    e);
        }
    }

    /** Returns this block for a store whose clock is ahead by some milliseconds. */
    public ArchiveBlock shifted(long millis) {
        return new ArchiveBlock(id, group, lastEnd, shift + millis, hashes, packed);
    }

    public static boolean isBlock(Payload stored) {
        return stored.contentType().equals(CONTENT_TYPE);
    }

    public static boolean isBlockId(String id) {
        return id.startsWith(ID_PREFIX);
    }

    Payload encode() {
        return new Payload(
                CONTENT_TYPE,
                BinaryWriter.record(
                        out ->
                                out.text(id)
                                        .text(group.share)
                                        .flag(group.keepsResults)
                                        .flag(group.keptFailures)
                                        .fixed(lastEnd)
                                        .fixed(shift)
                                        .list(
                                                hashes,
                                                (hash, to) ->
                                                        to.number(hash.bucket())
                                                                .number(
                                                                        Integer.toUnsignedLong(
                                                                                hash.sum())))
                                        .sized(packed)));
    }

    public static ArchiveBlock decode(Payload stored) {
        BinaryReader in = BinaryReader.record(stored.bytes());
        return new ArchiveBlock(
                in.text(),
                new Group(in.text(), in.flag(), in.flag()),
                in.fixed(),
                in.fixed(),
                in.list(
                        hash ->
                                new IdHash(
                                        Math.floorMod(hash.number(), IdHash.BUCKETS),
                                        (int) hash.number())),
                in.sized());
    }
}
