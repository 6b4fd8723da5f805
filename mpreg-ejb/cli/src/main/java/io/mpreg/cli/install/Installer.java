package io.mpreg.cli.install;

import java.io.IOException;

/** The installation in one kind of server. Its methods only read, and fill a plan. */
interface Installer {
    boolean isRunning() throws IOException;

    void install(Release release, Wishes wishes, Plan plan) throws IOException;

    void uninstall(Plan plan) throws IOException;
}
