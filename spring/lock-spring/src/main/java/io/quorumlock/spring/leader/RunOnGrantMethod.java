package io.quorumlock.spring.leader;

import io.quorumlock.spring.method.call.BeanMethod;

/** A method to call when its role is granted. */
record RunOnGrantMethod(String role, BeanMethod method) {

}
