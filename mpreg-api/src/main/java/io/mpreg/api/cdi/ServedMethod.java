package io.mpreg.api.cdi;

import jakarta.enterprise.inject.spi.Bean;

/** A method of a bean that a node calls. */
interface ServedMethod {

    Bean<?> bean();

    Signature signature();

    /**
     * Creates the registration of this method.
     *
     * @param target calls the method
     * @param running counts its calls
     * @param node provides application threads
     */
    Standing<?> standing(Target target, Running running, LateNode node);
}
