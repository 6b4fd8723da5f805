package io.mpreg.sample.desk;

/** The airport nearest to a place, and its distance. */
public record NearestAirport(String iata, String name, double distanceKm) {}
