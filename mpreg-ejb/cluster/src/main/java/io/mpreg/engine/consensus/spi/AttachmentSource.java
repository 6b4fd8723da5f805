package io.mpreg.engine.consensus.spi;

/**
 * The attachments in a replica's log, as its machine reads them.
 *
 * <p><b>Threads.</b> Used by the replica's thread.
 */
@FunctionalInterface
public interface AttachmentSource {
    /**
     * Reads an attachment. Its entry is being applied, or each snapshot since that entry has
     * referred to it.
     */
    Attachment attachment(long ref);
}
