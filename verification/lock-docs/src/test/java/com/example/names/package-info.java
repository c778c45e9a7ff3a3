/**
 * The service of the README on three Redis nodes whose host names move. The test starts
 * {@code SituationRunner} in a private network. There, each {@code Situation} is played
 * on a {@code Site}, whose instances are JVMs that run {@code ShopApplication}.
 */
package com.example.names;
