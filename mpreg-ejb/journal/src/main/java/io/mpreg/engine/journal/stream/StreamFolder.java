package io.mpreg.engine.journal.stream;

import io.mpreg.engine.journal.disk.DiskTree;

/**
 * The folder of one log, with the resources that it shares with the node's other logs.
 *
 * @param root the folder of all logs
 * @param key the name of this log's folder in it
 */
record StreamFolder(
        DiskTree root,
        String key,
        DiskTree disk,
        OpenFiles descriptors,
        BlockPool blocks,
        IndexFiles indexes) {

    StreamFile begin(long base, long timeBefore) {
        return StreamFile.begin(disk, descriptors, base, timeBefore);
    }

    StreamFile existing(long base, long timeBefore, long size) {
        return new StreamFile(disk, descriptors, base, timeBefore, size);
    }
}
