package com.example.shop.enhanced;

import java.io.IOException;
import java.lang.invoke.MethodHandles;

import org.hibernate.bytecode.enhance.spi.DefaultEnhancementContext;
import org.hibernate.bytecode.enhance.spi.Enhancer;
import org.hibernate.bytecode.enhance.spi.UnloadedField;
import org.hibernate.bytecode.internal.bytebuddy.BytecodeProviderImpl;

import org.springframework.core.io.ClassPathResource;

/**
 * Enhances the entities of this package as Hibernate's Maven plugin would. That plugin
 * has another name in each version of Hibernate.
 */
public final class Enhancement {

	public static final Class<? extends Folder> FOLDER = enhance("EnhancedFolder").asSubclass(Folder.class);

	public static final Class<? extends Document> DOCUMENT = enhance("EnhancedDocument").asSubclass(Document.class);

	private Enhancement() {
	}

	private static Class<?> enhance(String simpleName) {
		Enhancer enhancer = new BytecodeProviderImpl().getEnhancer(new DefaultEnhancementContext() {

			@Override
			public boolean doBiDirectionalAssociationManagement(UnloadedField field) {
				return false;
			}

		});
		try {
			byte[] original = new ClassPathResource(simpleName + ".class", Enhancement.class).getContentAsByteArray();
			return MethodHandles.lookup()
				.defineClass(enhancer.enhance(Enhancement.class.getPackageName() + "." + simpleName, original));
		}
		catch (IOException | IllegalAccessException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
