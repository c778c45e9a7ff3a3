package io.quorumlock.spring.reads;

import org.mybatis.spring.SqlSessionHolder;

/**
 * The local cache of a MyBatis session, which lasts as long as the caller's transaction.
 * It holds only the results of queries, so clearing it discards no change.
 */
public final class MyBatisCache implements SessionCache {

	@Override
	public boolean holdsData(Object resource) {
		return resource instanceof SqlSessionHolder;
	}

	@Override
	public void refresh(Object resource, Findings findings) {
		if (resource instanceof SqlSessionHolder holder) {
			holder.getSqlSession().clearCache();
		}
	}

}
