package io.quorumlock.spring.lock.key;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

import org.springframework.core.ResolvableType;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.Assign;
import org.springframework.expression.spel.ast.BeanReference;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.ConstructorReference;
import org.springframework.expression.spel.ast.FunctionReference;
import org.springframework.expression.spel.ast.Indexer;
import org.springframework.expression.spel.ast.InlineList;
import org.springframework.expression.spel.ast.InlineMap;
import org.springframework.expression.spel.ast.MethodReference;
import org.springframework.expression.spel.ast.OpDec;
import org.springframework.expression.spel.ast.OpInc;
import org.springframework.expression.spel.ast.Projection;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.Selection;
import org.springframework.expression.spel.ast.TypeReference;
import org.springframework.expression.spel.ast.VariableReference;

/**
 * Finds mistakes in a parsed key expression that would otherwise fail, or lock the wrong
 * thing, when the method is called.
 */
final class KeySyntaxCheck {

	private final KeyVariables variables;

	private final Map<String, Integer> used = new HashMap<>();

	private KeySyntaxCheck(KeyVariables variables) {
		this.variables = variables;
	}

	/**
	 * Checks an expression.
	 * @return the position of the argument for each variable that the expression uses
	 * @throws IllegalArgumentException if the expression has a mistake
	 */
	static Map<String, Integer> check(SpelNode expression, KeyVariables variables) {
		if (expression instanceof InlineMap) {
			throw new WrongKeyException("it is a map", "Write a list such as '{#from, #to}' to lock several");
		}
		KeySyntaxCheck syntax = new KeySyntaxCheck(variables);
		syntax.visit(expression, true, false);
		KeyFormatter.check(resultType(expression, variables));
		return Map.copyOf(syntax.used);
	}

	/** Returns whether a checked expression is known to give a collection of keys. */
	static boolean givesSeveral(SpelNode expression, KeyVariables variables) {
		Class<?> type = resultType(expression, variables).toClass();
		return expression instanceof InlineList || Collection.class.isAssignableFrom(type)
				|| (type.isArray() && type != byte[].class && type != char[].class);
	}

	/** Returns the declared type of an argument or of a path that begins with one. */
	private static ResolvableType resultType(SpelNode node, KeyVariables variables) {
		if (node instanceof VariableReference) {
			return variables.type(node.toStringAST().substring(1));
		}
		return (node instanceof CompoundExpression path && path.getChild(0) instanceof VariableReference start)
				? KeyPathCheck.check(path, variables.type(start.toStringAST().substring(1))) : ResolvableType.NONE;
	}

	/**
	 * Checks a node and its children.
	 * @param leading whether the node starts a path, so that a bare name refers to the
	 * root object
	 * @param inElement whether the node is inside a selection or projection, where a bare
	 * name refers to an element
	 */
	private void visit(SpelNode node, boolean leading, boolean inElement) {
		refuseSideDoors(node);
		if (node instanceof VariableReference) {
			variable(node.toStringAST().substring(1));
		}
		if (node instanceof CompoundExpression path && path.getChild(0) instanceof VariableReference start) {
			KeyPathCheck.check(path, this.variables.type(start.toStringAST().substring(1)));
		}
		if (leading && !inElement) {
			refuseUnknownOnRoot(node);
		}
		boolean elements = inElement || node instanceof Selection || node instanceof Projection;
		for (int i = 0; i < node.getChildCount(); i++) {
			// The name in map[name] is a literal key
			boolean first = !(node instanceof Indexer) && (i == 0 || !(node instanceof CompoundExpression));
			visit(node.getChild(i), first, elements);
		}
	}

	private void variable(String name) {
		if (!name.equals("root") && !name.equals("this")) {
			Integer position = this.variables.position(name);
			if (position == null) {
				throw new WrongKeyException("no argument is named '" + name + "'", this.variables.describe());
			}
			this.used.put(name, position);
		}
	}

	private void refuseUnknownOnRoot(SpelNode node) {
		if (node instanceof PropertyOrFieldReference property && !KeyRoot.PROPERTIES.contains(property.getName())) {
			String name = property.getName();
			throw new WrongKeyException("'" + name + "' is neither an argument nor a string",
					"Write '#" + name + "' for the argument, or \"'" + name + "'\" for the string");
		}
		if (node instanceof MethodReference method) {
			throw new WrongKeyException("'" + method.getName() + "()' has no target object",
					"Call it on an argument or on #root.target");
		}
	}

	/**
	 * Refuses everything with which an expression could reach beyond the call or change
	 * state.
	 */
	private static void refuseSideDoors(SpelNode node) {
		if (node instanceof TypeReference || node instanceof ConstructorReference || node instanceof BeanReference
				|| node instanceof FunctionReference) {
			throw new WrongKeyException(
					"'" + node.toStringAST() + "' is not allowed: a key may only read the arguments",
					"Use their properties and methods");
		}
		if (node instanceof Assign || node instanceof OpInc || node instanceof OpDec) {
			throw new WrongKeyException("'" + node.toStringAST() + "' would change something, but a key may only read",
					"Use properties and methods of the arguments");
		}
	}

}
