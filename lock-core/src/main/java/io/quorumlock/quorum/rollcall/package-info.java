/**
 * This package is internal and may change in any version.
 * <p>
 * The roll call, which ends the quarantine of a node after about two seconds. Begin with
 * {@code NodeRollCall}.
 * <p>
 * A node that may have lost data is quarantined because some instance might hold a lock
 * that the node has forgotten. The wait can therefore end as soon as every such instance
 * has registered its locks again. NFSv4.1 (RFC 8881, section 8.4.2) and Chubby (Burrows,
 * 2006) do the same, with a list of clients on storage that never goes back. A node can
 * lose that list too, so here the instances remember how many they are. Each node has its
 * own roll call.
 * <p>
 * The comments use these words:
 * <ul>
 * <li>An instance sends <em>heartbeats</em> to a node, each of which creates or renews
 * its <em>entry</em>. An entry lasts for one restart guard, and only in its incarnation.
 * <li>A node has one <em>membership view</em>, or view for short: a name, and the number
 * of entries when the view began. The instances of those entries are its
 * <em>members</em>. A voting node answers each heartbeat with its view, which the
 * instance then has <em>taken</em>.
 * <li>A view is <em>outdated</em> when an entry is created or removed, or expires. The
 * node announces that, and no longer hands the view out.
 * <li>A member that hears of this, or that leaves, <em>gives up</em> the view, and names
 * it in its next heartbeat. It never takes or reports that view again.
 * <li>The node replaces an outdated view as soon as it is <em>void</em>: a member has
 * given it up, a member never took it, or it is no longer good for anybody.
 * <li>An instance is <em>known</em> once it has received a view. It stays known while it
 * renews its entry without a gap, also through a quarantine.
 * <li>A <em>newcomer</em> is not known. It gets locks, but counts each vote only for the
 * <em>short time</em>, which is two seconds.
 * <li>A view is <em>good</em> for 30 seconds, at most for one restart guard, if it has at
 * least two members and the node is <em>flagged</em>, which means that it has the
 * {@linkplain io.quorumlock.node.ProtocolFlag protocol flag}.
 * <li>An instance is <em>ready</em> for an incarnation when it counts no vote from an
 * earlier one, usually because it has registered all its leases again. In a quarantine,
 * it then <em>reports</em> its view, if that was good when the incarnation began.
 * <li>The node <em>ends the quarantine early</em> when all members have reported one
 * view, and the short time has passed since the first heartbeat. It then keeps that view
 * as outdated.
 * </ul>
 * <p>
 * <b>Why it is safe.</b> A node hands out a new view only when the former view can never
 * end a quarantine again. So only one view can end a quarantine, and every known instance
 * is a member of it. At an early end, each known instance has therefore registered what
 * it holds, and each earlier vote of a newcomer has run out. All times count from the
 * moment at which a request was sent. If an early end does not come, the quarantine ends
 * after one restart guard.
 * <p>
 * <b>Why a start is quick.</b> An early end needs every member, so one member is enough
 * to cancel a view. A killed instance thus delays nobody while another member runs. The
 * view of a lone instance is never good, so that its successor needs nobody. Only if all
 * of two or more members are killed or paused does a newcomer wait for their view to run
 * out, because they look like disconnected instances that will report after a loss.
 * <p>
 * <b>Version 0.4</b> has a roll call in which each instance ends a quarantine with a list
 * of its own. It takes the present flag for a loss, and an entry of this version for a
 * session of version 0.3, so that it gets no further good list. Under its flag, no view
 * is handed out until its lists have run out.
 * <p>
 * {@link io.quorumlock.node.MembershipRules} has the node's decisions, and
 * {@link RollCallRules} those of an instance. {@link MembershipState} has an instance's
 * state for one node, {@link NodeRollCall} the timing, {@link RollCallLog} the messages,
 * and {@link RollCall} is what the rest of the engine sees. Only the engine thread uses
 * these classes, unless a method says otherwise.
 */
@NullMarked
package io.quorumlock.quorum.rollcall;

import org.jspecify.annotations.NullMarked;
