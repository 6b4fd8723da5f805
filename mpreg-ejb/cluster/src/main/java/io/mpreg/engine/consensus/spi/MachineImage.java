package io.mpreg.engine.consensus.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * The state of a machine at one log index.
 *
 * @param refs the attachments that it still needs, ascending
 */
@SuppressWarnings("ArrayRecordComponent") // Images are large, and never compared.
public record MachineImage(long[] refs, byte[] state) {
    public void write(BinaryWriter out) {
        out.number(refs.length);
        long last = 0;
        for (long ref : refs) {
            out.number(ref - last);
            last = ref;
        }
        out.sized(state);
    }

    public static MachineImage read(BinaryReader in) {
        long[] refs = new long[(int) in.number()];
        long last = 0;
        for (int i = 0; i < refs.length; i++) {
            last += in.number();
            refs[i] = last;
        }
        return new MachineImage(refs, in.sized());
    }
}
